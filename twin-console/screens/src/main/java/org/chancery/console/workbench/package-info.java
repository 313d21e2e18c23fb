/** The analyst's workbench: the draft list and the layout shared by all views of a draft. */
package org.chancery.console.workbench;
