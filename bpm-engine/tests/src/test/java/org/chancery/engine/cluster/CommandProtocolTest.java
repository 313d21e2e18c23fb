package org.chancery.engine.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.chancery.engine.fixtures.TestActors.ANALYST;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.account.Principal;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.cases.LicenceBundles;
import org.chancery.engine.command.ServiceCall;
import org.chancery.engine.command.ServiceProxies;
import org.chancery.engine.command.ServiceRegistry;
import org.chancery.engine.fixtures.SharedEngine;
import org.chancery.engine.membership.MembershipApprovalService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the commands of all services as they travel between nodes. */
class CommandProtocolTest {

    private static SharedEngine fixture;
    private static ServiceRegistry registry;

    @BeforeAll
    static void open() {
        fixture = SharedEngine.borrow();
        registry = fixture.components().registry();
        registry.register(
                MembershipApprovalService.class,
                new ServiceProxies(type -> type, call -> null).service(MembershipApprovalService.class));
    }

    @AfterAll
    static void close() {
        fixture.close();
    }

    @Test
    void argumentsAndResultOfEveryCommandSurviveEncoding() {
        assertThat(registry.commands()).hasSizeGreaterThan(70).allSatisfy((name, command) -> {
            Method method = command.method();
            List<Object> arguments = Stream.of(method.getGenericParameterTypes())
                    .map(CommandProtocolTest::sample)
                    .toList();
            byte[] request =
                    CommandCodec.encode(UUID.randomUUID(), new ServiceCall(command.service(), method, arguments), 1);
            Object result = sample(method.getGenericReturnType());
            byte[] response = CommandCodec.encode(new CommandCodec.Response(result, 1));

            assertThat(CommandCodec.decodeCall(CommandCodec.decodeRequest(request), registry)
                            .arguments())
                    .as(name)
                    .usingRecursiveComparison()
                    .isEqualTo(arguments);
            assertThat(CommandCodec.decodeResponse(response, method.getGenericReturnType())
                            .result())
                    .as(name)
                    .isEqualTo(result);
        });
    }

    @Test
    void agentIsNotForwardedBecauseTheLeaderChecksTheMandateItself() {
        Actor represented = new Principal("p-mother", Map.of(), "", true, Set.of(), false).representedBy(ANALYST);
        ServiceCall call = ServiceCallFixture.capture(CaseService.class, cases -> cases.withdraw(represented, "N-1"));

        byte[] request = CommandCodec.encode(UUID.randomUUID(), call, 1);

        assertThat(CommandCodec.decodeCall(CommandCodec.decodeRequest(request), registry)
                        .arguments()
                        .getFirst())
                .isInstanceOfSatisfying(
                        Actor.class, actor -> assertThat(actor.agent()).isEmpty());
    }

    @Test
    void peersCanCallOnlyCommands() {
        for (String name : List.of("models.versions", "versions", "hashCode", "tasks.claim")) {
            var withoutArguments = new CommandCodec.Request(UUID.randomUUID(), 1, name, List.of(), Optional.empty());

            assertThatThrownBy(() -> CommandCodec.decodeCall(withoutArguments, registry))
                    .hasMessageContaining("nodes.other-release");
        }
    }

    @Test
    void deploymentWhoseAnswerWasLostDoesNotUndoALaterOne() {
        ServiceCall first = ServiceCallFixture.capture(
                ModelService.class, models -> models.deploy(ANALYST, "licence", revision("first")));
        Object result = registry.invoke(first);
        fixture.models().deploy(ANALYST, "licence", revision("second"));
        List<ModelService.Version> active = fixture.models().versions();

        assertThat(registry.invoke(first.retryCall().orElseThrow())).isEqualTo(result);
        assertThat(fixture.models().versions()).isEqualTo(active);
    }

    private static Map<String, byte[]> revision(String remark) {
        Map<String, byte[]> files = new HashMap<>(LicenceBundles.bundle().resources());
        files.replaceAll((name, file) ->
                name.endsWith(".bpmn") ? (new String(file, UTF_8) + "<!-- " + remark + " -->").getBytes(UTF_8) : file);
        return files;
    }

    /** Builds a value in which no collection or optional is empty. */
    private static Object sample(Type type) {
        Class<?> raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        Type[] of = type instanceof ParameterizedType generic ? generic.getActualTypeArguments() : new Type[0];
        return switch (raw.getSimpleName()) {
            case "void" -> null;
            case "String", "Object" -> "text";
            case "boolean", "Boolean" -> true;
            case "int", "Integer" -> 7;
            case "long", "Long" -> 1L << 40;
            case "double", "Double" -> 0.5;
            case "byte[]" -> new byte[] {-1, 0};
            case "Instant" -> Instant.parse("2026-12-18T08:00:00.123Z");
            case "LocalDate" -> LocalDate.of(2026, 12, 18);
            case "Duration" -> Duration.ofMinutes(90);
            case "Optional" -> Optional.of(sample(of[0]));
            case "Actor" ->
                new Actor("text", "text", Set.of(Actor.Role.CLERK), Set.of("text"))
                        .withSecondFactorAt((Instant) sample(Instant.class));
            case "OptionalLong" -> OptionalLong.of(7);
            case "List" -> List.of(sample(of[0]));
            case "Set" -> Set.of(sample(of[0]));
            case "Map" -> Map.of(sample(of[0]), sample(of[1]));
            default -> raw.isEnum() ? raw.getEnumConstants()[0] : sampleRecord(raw);
        };
    }

    private static Object sampleRecord(Class<?> type) {
        assertThat(type).isRecord();
        List<RecordComponent> components = List.of(type.getRecordComponents());
        try {
            return type.getConstructor(
                            components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(components.stream()
                            .map(component -> sample(component.getGenericType()))
                            .toArray());
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(type.getName(), e);
        }
    }
}
