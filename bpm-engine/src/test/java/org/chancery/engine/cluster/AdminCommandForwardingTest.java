package org.chancery.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.chancery.engine.cases.UngatedEngineFixture.ADMIN;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.chancery.engine.BackOfficeServices;
import org.chancery.engine.ProcessAdminService;
import org.chancery.engine.ProcessAdminService.DryRun;
import org.chancery.engine.ProcessAdminService.Item;
import org.chancery.engine.ProcessAdminService.Modification;
import org.chancery.engine.ProcessAdminService.Reason;
import org.chancery.engine.ProcessAdminService.Request;
import org.junit.jupiter.api.Test;

class AdminCommandForwardingTest {

    @Test
    void operatorCommandReachesTheLeaderUnchanged() {
        List<Object> arrived = new ArrayList<>();
        ProcessAdminService leader = (ProcessAdminService) Proxy.newProxyInstance(
                ProcessAdminService.class.getClassLoader(),
                new Class<?>[] {ProcessAdminService.class},
                (proxy, method, args) -> {
                    arrived.add(args[2]);
                    return null;
                });
        BackOfficeServices there = new BackOfficeServices(null, null, null, null, leader, null, null, null, null);
        ProcessAdminService here = ServiceCallDispatcher.forwardingProxy(
                ProcessAdminService.class,
                null,
                call -> ServiceCallDispatcher.dispatch((EngineCommand.ServiceCall) call, there));
        DryRun shown =
                new DryRun(Request.migration("est", 1, 2, Map.of("a", "b")), List.of(new Item("main", "7", "7")), 3);
        Modification move = new Modification(List.of("a", "b"), List.of("a"), List.of("c"));

        here.submitBatch(ADMIN, "batch", shown, Reason.LAW_CHANGED);
        here.modify(ADMIN, "7", move, Reason.LAW_CHANGED);

        assertThat(arrived).containsExactly(shown, move);
    }
}
