/** A case's documents, comments and internal status, and where somebody was mentioned. */
package org.chancery.console.papers;
