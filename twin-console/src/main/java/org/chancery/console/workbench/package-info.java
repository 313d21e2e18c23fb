/** The analyst's workbench: the list of drafts, and the frame in which each screen of a draft hangs. */
package org.chancery.console.workbench;
