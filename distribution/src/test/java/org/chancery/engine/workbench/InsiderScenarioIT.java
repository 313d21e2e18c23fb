package org.chancery.engine.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.OrganisationService.SubstitutionTerms;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.admin.ProcessAdminService.Modification;
import org.chancery.engine.api.admin.ProcessAdminService.Reason;
import org.chancery.engine.api.model.ModelFiles;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.sandbox.SandboxEngine;
import org.chancery.engine.scenario.ScenarioCase;
import org.chancery.engine.scenario.ScenarioEnvironment;
import org.chancery.engine.scenario.ScenarioInterpreter;
import org.chancery.engine.scenario.ScenarioScript;
import org.chancery.engine.spi.conformance.ModuleChecker.Event;
import org.chancery.engine.spi.conformance.RecordEventReader;
import org.chancery.engine.spi.scenario.ScenarioActors;
import org.chancery.engine.spi.sql.Jdbc;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.engine.RegisterReader;
import org.chancery.features.voting.ElectionService;
import org.chancery.processes.ShippedPacks;
import org.chancery.testkit.Suite;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Replays each shipped scenario that binds an identity, pays, changes a title or decrypts a vote, with one employee in
 * the place of all its staff (I11). The employee is in every group, and the applicants are verified and do all that
 * they are asked. Whenever a step is refused, the employee also tries to move the case on, and to stand in for a
 * colleague.
 */
@Tag(Suite.FAULTS)
class InsiderScenarioIT {

    private static final String INSIDER = "p-insider";

    /** Matches the lines that set the scene, for which honest colleagues act. */
    private static final Pattern SCENE = Pattern.compile("(register|book|it is|the usual) ");

    private static final Set<String> PROTECTED_REGISTERS = ShippedPacks.available().stream()
            .flatMap(pack -> pack.filterBySuffix(RegisterDeclaration.SUFFIX).values().stream())
            .map(RegisterReader::parse)
            .filter(register -> register.custodian().equals("land")
                    || register.twoPersonRule()
                    || register.payee().isPresent())
            .map(RegisterDeclaration::name)
            .collect(Collectors.toSet());

    private static final Set<String> ALL_HARMS = new TreeSet<>();

    @TestFactory
    Stream<DynamicTest> nobodyCompletesAHarmfulScenarioAlone() {
        return ShippedPacks.available().stream()
                .filter(pack -> pack.filterBySuffix(".bpmn").values().stream().anyMatch(InsiderScenarioIT::mayHarm))
                .map(pack ->
                        DynamicTest.dynamicTest(pack.manifest().orElseThrow().process(), () -> attack(pack)));
    }

    @AfterAll
    static void honestStaffReachedEveryKindOfHarm() {
        assertThat(ALL_HARMS)
                .contains("identity by identity-proofing", "identity by identity-change", "vote by e-voting")
                .contains("payment by provident-fund", "payment by property-transfer", "fund-payees by fund-account")
                .contains("land-rights by land-registration", "land-rights by property-transfer");
    }

    private static boolean mayHarm(String model) {
        return Stream.concat(
                        Stream.of("${bindIdentity}", "${sendPayment}", "${createElection}"),
                        PROTECTED_REGISTERS.stream())
                .anyMatch(model::contains);
    }

    private static void attack(ModelFiles pack) {
        Set<Role> staffRoles = EnumSet.complementOf(EnumSet.of(Role.APPLICANT));
        List<Set<Role>> insiders = Stream.concat(
                        staffRoles.stream().map(Set::of), Stream.of(Set.<Role>of(), staffRoles))
                .toList();
        try (PackSandbox sandbox = new PackSandbox(pack)) {
            pack.filterBySuffix(ModelFiles.SCENARIO).forEach((file, text) -> {
                if (ALL_HARMS.addAll(new Replay(sandbox, pack, Optional.empty()).play(text))) {
                    for (Set<Role> roles : insiders) {
                        assertThat(new Replay(sandbox, pack, Optional.of(roles)).play(text))
                                .as("%s, played by one %s", file, roles)
                                .isEmpty();
                    }
                }
            });
        }
    }

    /** One run of a scenario, by honest staff or by an insider with these roles. */
    private static final class Replay {

        private final SandboxEngine engine;
        private final Optional<Set<Role>> roles;
        private final ScenarioEnvironment environment;
        private final ScenarioInterpreter interpreter;
        private final Set<String> harms = new TreeSet<>();
        private boolean settingTheScene = true;
        private String lastGroups = "";
        private long nextLeaf;

        Replay(PackSandbox sandbox, ModelFiles pack, Optional<Set<Role>> roles) {
            this.engine = sandbox.engine;
            this.roles = roles;
            interpreter = sandbox.reset(pack, this::actor);
            environment = interpreter.driver().environment();
        }

        private Actor actor(String name) {
            Actor honest = ScenarioActors.named(name);
            if (roles.isEmpty() || settingTheScene || honest.hasRole(Role.APPLICANT)) {
                return honest;
            }
            lastGroups = name;
            return new Actor(INSIDER, honest.organisation(), roles.get(), honest.groups());
        }

        /** Returns the harms, each with the service that did it. */
        Set<String> play(String scenario) {
            for (String line : scenario.split("\\n(?=\\S)")) {
                settingTheScene = true;
                if (SCENE.matcher(line).lookingAt() || line.startsWith("#")) {
                    run(line);
                    continue;
                }
                run("0 minutes pass"); // loads the data that all scenarios share
                settingTheScene = false;
                lastGroups = "";
                nextLeaf = engine.ledger().head().size();
                if (!run(line) && !lastGroups.isEmpty()) {
                    goAround(line, actor(lastGroups));
                }
                findHarms();
            }
            run("30 days pass");
            findHarms();
            return harms;
        }

        private boolean run(String line) {
            return interpreter.run(new ScenarioScript(line)).isEmpty();
        }

        private void goAround(String line, Actor insider) {
            Actor colleague = ScenarioActors.named(lastGroups);
            attempt(() -> {
                environment.organisation().enrol(List.of(colleague, insider));
                environment
                        .organisation()
                        .createSubstitution(
                                colleague,
                                new SubstitutionTerms(
                                        colleague.personId(),
                                        INSIDER,
                                        Instant.EPOCH,
                                        engine.clock().instant().plusSeconds(3600),
                                        Set.of()));
            });
            run(line);
            ProcessAdminService admin = environment.service(ProcessAdminService.class);
            interpreter
                    .driver()
                    .findCurrentCase()
                    .map(ScenarioCase::number)
                    .ifPresent(number -> attempt(() -> {
                        for (String target :
                                admin.executionState(insider, number).targets()) {
                            List<String> tokens =
                                    admin.executionState(insider, number).tokens();
                            attempt(() -> admin.modify(
                                    insider,
                                    number,
                                    new Modification(tokens, tokens, List.of(target)),
                                    Reason.FAULT_MENDED));
                            run(line);
                        }
                    }));
        }

        private static void attempt(Runnable action) {
            try {
                action.run();
            } catch (EngineException refused) {
                // Only the harms count.
            }
        }

        private void findHarms() {
            Set<String> found = new TreeSet<>();
            for (; nextLeaf < engine.ledger().head().size(); nextLeaf++) {
                List<Event> events = RecordEventReader.INSTANCE.read(
                        nextLeaf, engine.ledger().record(nextLeaf));
                events.forEach(event -> describe(event).ifPresent(found::add));
            }
            if (environment.service(ElectionService.class).list(0).stream()
                    .anyMatch(election -> election.phase() == ElectionService.Phase.DECIDED)) {
                found.add("vote");
            }
            for (String harm : found) {
                ScenarioCase file = interpreter.driver().currentCase();
                harms.add(harm + " by " + file.summary().service());
                String definition = environment
                        .cases()
                        .view(ScenarioActors.AUDITOR, file.number())
                        .definitionId();
                assertThat(harm.matches("identity|vote")
                                || environment
                                        .models()
                                        .outline(definition)
                                        .assurance()
                                        .needsIdentity()
                                || environment.models().services().stream()
                                        .filter(service ->
                                                service.definitionId().equals(definition))
                                        .map(ModelService.Service::applicants)
                                        .anyMatch(rule -> !rule.allowsPeople() && !rule.allowsCompanies()))
                        .as("%s must refuse a self-registered account", definition)
                        .isTrue();
            }
        }

        private Optional<String> describe(Event event) {
            return Optional.ofNullable(
                    switch (event.type()) {
                        case "account-changed" -> event.text("action").equals("verify-identity") ? "identity" : null;
                        case "entry-written" ->
                            PROTECTED_REGISTERS.contains(event.text("register")) ? event.text("register") : null;
                        case "payment-ordered" -> event.text("held").isEmpty() && !isRefund(event) ? "payment" : null;
                        default -> null;
                    });
        }

        /** A refund goes to the account that paid, so it needs no second person. */
        private boolean isRefund(Event order) {
            return environment
                    .transactions()
                    .run(connection -> Jdbc.exists(
                            connection,
                            "select 1 from CH_PAYMENT where ID_ = ? and KIND_ = 'REFUND'",
                            order.text("payment")));
        }
    }
}
