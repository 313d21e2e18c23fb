/** Drafts, checks, comparisons, scenarios, backtests and releases. */
package org.chancery.engine.api.workbench;
