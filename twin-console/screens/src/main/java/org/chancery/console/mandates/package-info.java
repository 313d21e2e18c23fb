/** The page on which people and companies give and end mandates. */
package org.chancery.console.mandates;
