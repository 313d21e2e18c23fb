/** Words, typesets and serves the letters and certificates of cases. */
package org.chancery.console.print;
