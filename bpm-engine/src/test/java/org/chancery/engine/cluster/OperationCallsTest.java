package org.chancery.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.casework.BareEngine.ADMIN;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.engine.Operations;
import org.chancery.engine.Operations.DryRun;
import org.chancery.engine.Operations.Ground;
import org.chancery.engine.Operations.Item;
import org.chancery.engine.Operations.Move;
import org.chancery.engine.Operations.Request;
import org.chancery.engine.Workplace;
import org.junit.jupiter.api.Test;

class OperationCallsTest {

    @Test
    void whatAnOperatorOrdersAtAStandbyReachesTheLeaderAsItWas() {
        List<Object> arrived = new ArrayList<>();
        Operations leader = (Operations) Proxy.newProxyInstance(
                Operations.class.getClassLoader(), new Class<?>[] {Operations.class}, (proxy, method, args) -> {
                    arrived.add(args[2]);
                    return null;
                });
        Workplace there = new Workplace(null, null, null, null, leader, null, null, null, null);
        Operations here = Calls.toLeader(Operations.class, null, call -> Calls.make((Act.Call) call, there));
        DryRun shown =
                new DryRun(Request.migration("est", 1, 2, Map.of("a", "b")), List.of(new Item("main", "7", "7")), 3);
        Move move = new Move(List.of("a", "b"), List.of("a"), List.of("c"));

        here.order(ADMIN, "batch", shown, Ground.LAW_CHANGED);
        here.modify(ADMIN, "7", move, Ground.LAW_CHANGED);

        assertThat(arrived).containsExactly(shown, move);
    }
}
