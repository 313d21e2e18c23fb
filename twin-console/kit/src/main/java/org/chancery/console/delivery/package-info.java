/** Interfaces with which a feature sends mail and typesets PDF files. */
package org.chancery.console.delivery;
