package org.chancery.engine.backtest;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.conformance.ProcessNode;
import org.chancery.engine.reevaluation.ReplayedVariables;

/** A simulated token at, or moving to, an element. A process or subprocess token holds its child tokens. */
final class BacktestToken {

    final ProcessNode node;
    final Optional<BacktestToken> scope;
    final ReplayedVariables variables;
    final List<BacktestToken> children = new ArrayList<>();

    /** The number of tokens that reached this element earlier. */
    int occurrence;
    /** True while it waits for other tokens at a gateway. */
    boolean joining;
    /** The flow on which it arrived, if any. */
    String via = "";

    private boolean removed;

    /** Creates the root token of the process. */
    BacktestToken(ProcessNode process, ReplayedVariables variables) {
        this.node = process;
        this.scope = Optional.empty();
        this.variables = variables;
    }

    BacktestToken(ProcessNode node, BacktestToken scope) {
        this.node = node;
        this.scope = Optional.of(scope);
        this.variables = scope.variables.newChildScope();
        scope.children.add(this);
    }

    /** Removes the token and its children, which cancels their pending events. */
    void remove() {
        removed = true;
        List.copyOf(children).forEach(BacktestToken::remove);
        scope.ifPresent(outer -> outer.children.remove(this));
    }

    boolean isRemoved() {
        return removed;
    }
}
