/** Models in force. */
package org.chancery.console.models;
