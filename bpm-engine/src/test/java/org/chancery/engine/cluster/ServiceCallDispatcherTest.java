package org.chancery.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.engine.BackOfficeServices;
import org.chancery.engine.CityServices;
import org.chancery.engine.Command;
import org.chancery.engine.EngineException;
import org.chancery.engine.WorkbenchServices;
import org.junit.jupiter.api.Test;

class ServiceCallDispatcherTest {

    @Test
    void everyCommandsResultCanBeRecoveredByTheNextLeader() {
        List<RecordComponent> services = Stream.of(
                        BackOfficeServices.class, WorkbenchServices.class, CityServices.class)
                .flatMap(group -> Arrays.stream(group.getRecordComponents()))
                .toList();
        for (RecordComponent service : services) {
            List<Method> commands = Arrays.stream(service.getType().getMethods())
                    .filter(method -> method.isAnnotationPresent(Command.class))
                    .toList();
            assertThat(commands).extracting(Method::getName).doesNotHaveDuplicates();
            assertThat(commands)
                    .allSatisfy(command -> assertThat(command.getReturnType()).isIn(void.class, String.class));
        }
    }

    @Test
    void peersCanCallOnlyCommands() {
        for (EngineCommand.ServiceCall call : List.of(
                new EngineCommand.ServiceCall("DocumentService", "hashCode", List.of()),
                new EngineCommand.ServiceCall("Engine", "close", List.of()))) {
            assertThatThrownBy(() -> ServiceCallDispatcher.dispatch(
                            call, new BackOfficeServices(null, null, null, null, null, null, null, null, null)))
                    .isInstanceOfSatisfying(
                            EngineException.class,
                            rejection -> assertThat(rejection.code()).endsWith("nodes.other-release"));
        }
    }
}
