/** The editors of a draft's files, and the screen that holds them. */
package org.chancery.console.editor;
