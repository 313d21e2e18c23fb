/** Components that show a case's deadline status and waiting reason in the case and task views. */
package org.chancery.console.sla;
