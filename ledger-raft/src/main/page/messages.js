import english from './words/en.json';
import chinese from './words/zh-CN.json';

/** Messages by language. */
export const MESSAGES = { en: english, 'zh-CN': chinese };
