/** Searches public texts in Chinese and English. */
package org.chancery.console.search;
