/** The public portal: plain HTML pages that need no sign-in, session or JavaScript. */
package org.chancery.console.portal;
