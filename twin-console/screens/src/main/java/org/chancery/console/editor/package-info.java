/** The editors for draft files, and the view that hosts them. */
package org.chancery.console.editor;
