/** What commands share, and the extension point with which a feature adds one to the command line. */
package org.chancery.terminal;
