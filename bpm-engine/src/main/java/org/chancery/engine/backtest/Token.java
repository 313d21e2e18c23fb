package org.chancery.engine.backtest;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.engine.conformance.Node;

/** A simulated token at, or moving to, an element. A process or subprocess token holds its child tokens. */
final class Token {

    final Node node;
    final Optional<Token> scope;
    final Variables variables;
    final List<Token> within = new ArrayList<>();

    /** The number of tokens that reached this element earlier. */
    int nth;
    /** True while it waits for other tokens at a gateway. */
    boolean joining;

    private boolean gone;

    /** Creates the root token of the process. */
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

    /** Removes the token and its children, which cancels their pending events. */
    void remove() {
        gone = true;
        List.copyOf(within).forEach(Token::remove);
        scope.ifPresent(outer -> outer.within.remove(this));
    }

    boolean isGone() {
        return gone;
    }
}
