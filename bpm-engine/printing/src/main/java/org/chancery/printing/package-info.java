/**
 * Turns a template and values into a PDF/A file. A {@link org.chancery.printing.PageTemplate} is filled with
 * {@link org.chancery.printing.PrintValue}s, and a {@link org.chancery.printing.RendererProcess} typesets the result in
 * the fonts of a {@link org.chancery.printing.FontSet}. Nothing here knows cases or seals.
 */
package org.chancery.printing;
