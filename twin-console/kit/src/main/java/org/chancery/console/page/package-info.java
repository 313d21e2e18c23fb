/** Builds the plain HTML pages of the portal, and lets features add their own. */
package org.chancery.console.page;
