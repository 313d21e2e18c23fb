/** What is stuck, by its cause. */
package org.chancery.console.incidents;
