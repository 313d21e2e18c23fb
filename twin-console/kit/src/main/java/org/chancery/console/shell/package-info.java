/** Infrastructure for all views: layouts, navigation, language, appearance, live updates and error messages. */
package org.chancery.console.shell;
