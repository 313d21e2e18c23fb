package org.chancery.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.chancery.engine.Changes;
import org.chancery.engine.ControlRoom;
import org.chancery.engine.EngineException;
import org.chancery.engine.Workbench;
import org.chancery.engine.Workplace;
import org.junit.jupiter.api.Test;

class CallsTest {

    @Test
    void whatChangesSomethingCanBeAnsweredByTheNextLeader() {
        List<RecordComponent> faces = Stream.of(Workplace.class, Workbench.class, ControlRoom.class)
                .flatMap(group -> Arrays.stream(group.getRecordComponents()))
                .toList();
        for (RecordComponent face : faces) {
            List<Method> acts = Arrays.stream(face.getType().getMethods())
                    .filter(method -> method.isAnnotationPresent(Changes.class))
                    .toList();
            assertThat(acts).extracting(Method::getName).doesNotHaveDuplicates();
            assertThat(acts).allSatisfy(act -> assertThat(act.getReturnType()).isIn(void.class, String.class));
        }
    }

    @Test
    void anotherNodeCanAskForNothingElse() {
        for (Act.Call call :
                List.of(new Act.Call("Papers", "hashCode", List.of()), new Act.Call("Engine", "close", List.of()))) {
            assertThatThrownBy(
                            () -> Calls.make(call, new Workplace(null, null, null, null, null, null, null, null, null)))
                    .isInstanceOfSatisfying(
                            EngineException.class,
                            refusal -> assertThat(refusal.code()).endsWith("nodes.other-release"));
        }
    }
}
