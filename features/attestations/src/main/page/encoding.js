export const CIPHERSUITE = 'BLS12-381-SHA-256';

export const utf8 = (text) => new TextEncoder().encode(text);
