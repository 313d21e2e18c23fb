package org.chancery.perf.history;

import java.util.Optional;

/**
 * The sequential specification of an object. States are values: equal states behave the same.
 *
 * @param <S> the state type
 * @param <C> the call type
 * @param <A> the response type
 */
public interface SequentialModel<S, C, A> {

    S initial();

    /**
     * Returns the state after a call.
     *
     * @param response the response that the caller received; empty if unknown
     * @return empty if that response is impossible in this state
     */
    Optional<S> apply(S state, C call, Optional<A> response);
}
