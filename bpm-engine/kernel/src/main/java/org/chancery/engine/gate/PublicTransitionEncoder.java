package org.chancery.engine.gate;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.chancery.engine.spi.record.BusinessTransition;
import org.chancery.engine.spi.record.RecordDigests;

/**
 * Encodes a record's transitions for its public part. Shared values appear once, on the record: a transition without a
 * case, process, version or model inherits the record's. A transition without a time occurred within a second of the
 * record's time.
 */
final class PublicTransitionEncoder {

    private final List<BusinessTransition> transitions;
    private final Map<String, CasePseudonymRegistry.CaseIdentity> cases;
    private final Instant time;
    private final Optional<CasePseudonymRegistry.CaseIdentity> singleCase;
    private final Optional<BusinessTransition.Model> commonModel;

    /**
     * @param cases the case names by root process instance
     * @param time the record's time
     */
    PublicTransitionEncoder(
            List<BusinessTransition> transitions, Map<String, CasePseudonymRegistry.CaseIdentity> cases, Instant time) {
        this.transitions = transitions;
        this.cases = cases;
        this.time = time;
        this.singleCase = findSingleCase();
        this.commonModel = singleCase.isEmpty()
                ? Optional.empty()
                : transitions.stream()
                        .flatMap(transition -> transition.model().stream())
                        .findFirst();
    }

    /** Returns the case that all transitions belong to, if there is exactly one. */
    private Optional<CasePseudonymRegistry.CaseIdentity> findSingleCase() {
        var roots = new HashSet<Optional<String>>();
        transitions.forEach(transition -> roots.add(transition.root()));
        return roots.size() == 1 ? roots.iterator().next().map(cases::get) : Optional.empty();
    }

    Optional<CasePseudonymRegistry.CaseIdentity> singleCase() {
        return singleCase;
    }

    /** Returns the record-level members shared by all transitions. */
    Map<String, Object> commonMembers() {
        Map<String, Object> common = new TreeMap<>();
        singleCase.ifPresent(name -> common.put("case", name.pseudonym()));
        commonModel.ifPresent(model -> putModel(common, model));
        return common;
    }

    /**
     * Returns the members specific to each transition.
     *
     * @param seed the seed of the record's commitments
     */
    List<Map<String, Object>> encode(byte[] seed) {
        List<Map<String, Object>> encoded = new ArrayList<>();
        for (BusinessTransition transition : transitions) {
            encoded.add(toMembers(transition, encoded.size(), seed));
        }
        return encoded;
    }

    /** Returns the values that the public part only commits to, by transition index (as a string) and path. */
    Map<String, Object> withheld() {
        Map<String, Object> withheld = new TreeMap<>();
        for (int number = 0; number < transitions.size(); number++) {
            if (!transitions.get(number).withheld().isEmpty()) {
                withheld.put(Integer.toString(number), transitions.get(number).withheld());
            }
        }
        return withheld;
    }

    private Map<String, Object> toMembers(BusinessTransition transition, int number, byte[] seed) {
        Map<String, Object> members = new TreeMap<>(transition.members());
        members.put("type", transition.type());
        transition.element().ifPresent(element -> members.put("element", element));
        if (!transition.isSimultaneousWith(time)) {
            members.put("at", transition.at().toString());
        }
        if (!transition.model().equals(commonModel)) {
            transition.model().ifPresent(model -> putModel(members, model));
        }
        if (!transition.committed().isEmpty()) {
            Map<String, String> set = new TreeMap<>();
            transition
                    .committed()
                    .forEach((name, value) -> set.put(name, ValueCommitments.commit(seed, number, name, value)));
            members.put("set", set);
        }
        transition.root().map(cases::get).ifPresent(name -> putCaseMembers(members, transition, name));
        return members;
    }

    private void putCaseMembers(
            Map<String, Object> members, BusinessTransition transition, CasePseudonymRegistry.CaseIdentity name) {
        if (singleCase.isEmpty()) {
            members.put("case", name.pseudonym());
        }
        transition
                .instance()
                .filter(instance -> !instance.equals(transition.root().orElse("")))
                .ifPresent(instance -> members.put("instance", RecordDigests.activityTag(name.salt(), instance)));
        transition
                .scope()
                .filter(scope -> !scope.equals(transition.root().orElse("")))
                .ifPresent(scope -> members.put("scope", RecordDigests.activityTag(name.salt(), scope)));
        transition.persons().forEach((member, persons) -> members.put(member, pseudonymize(persons, name.salt())));
    }

    private static Object pseudonymize(Object persons, byte[] salt) {
        return persons instanceof List<?> several
                ? several.stream()
                        .map(person -> RecordDigests.personKey(salt, (String) person))
                        .sorted()
                        .toList()
                : RecordDigests.personKey(salt, (String) persons);
    }

    private static void putModel(Map<String, Object> members, BusinessTransition.Model model) {
        members.put("process", model.key());
        members.put("version", model.version());
        members.put("model", model.hash());
    }
}
