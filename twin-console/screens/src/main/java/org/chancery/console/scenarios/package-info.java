/** Views for writing, recording and running a draft's scenarios, with their coverage. */
package org.chancery.console.scenarios;
