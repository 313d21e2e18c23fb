/** Drafts, checks, comparisons, scenarios, backtests and releases. */
@NullMarked
package org.chancery.engine.api.workbench;

import org.jspecify.annotations.NullMarked;
