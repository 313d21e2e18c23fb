package org.chancery.engine.backtest;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.conformance.Node;

/** Where a trial stands: at an element, or on its way there. That of a process or subprocess holds those within. */
final class Token {

    final Node node;
    final Optional<Token> scope;
    final Variables variables;
    final List<Token> within = new ArrayList<>();

    /** How many came to its element before. */
    int nth;
    /** Whether it waits at a gateway for others. */
    boolean joining;

    private boolean gone;

    /** That of the process. */
    Token(Node process, Variables variables) {
        this.node = process;
        this.scope = Optional.empty();
        this.variables = variables;
    }

    Token(Node node, Token scope) {
        this.node = node;
        this.scope = Optional.of(scope);
        this.variables = scope.variables.inner();
        scope.within.add(this);
    }

    /** With all that it holds, and all that it waits for. */
    void remove() {
        gone = true;
        List.copyOf(within).forEach(Token::remove);
        scope.ifPresent(outer -> outer.within.remove(this));
    }

    boolean isGone() {
        return gone;
    }
}
