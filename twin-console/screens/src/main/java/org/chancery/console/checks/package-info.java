/** Views of a draft's check results. */
package org.chancery.console.checks;
