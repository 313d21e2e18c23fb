/** The inbox: the tasks that a user holds or may claim, and the form of one task. */
package org.chancery.console.inbox;
