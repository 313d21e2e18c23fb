/** Registration, password recovery and the administration of user accounts. */
package org.chancery.console.users;
