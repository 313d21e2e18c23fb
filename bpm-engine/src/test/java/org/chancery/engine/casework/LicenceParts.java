package org.chancery.engine.casework;

import java.util.Map;
import java.util.Optional;
import org.chancery.engine.Cases.Status;
import org.chancery.engine.FieldCheck;
import org.chancery.engine.ServiceBundle;

/** Provides the licence test service to other packages. */
public final class LicenceParts {

    private LicenceParts() {}

    public static ServiceBundle bundle() {
        return bundle(Licence.BPMN);
    }

    /** Returns a variant whose model declares no public facts. */
    public static ServiceBundle withoutPublicFacts() {
        return bundle(Licence.BPMN.replace("publicFacts", "note"));
    }

    /** Returns a variant without public facts that also hides the registrar's decision from other departments. */
    public static ServiceBundle withoutPublicFactsOrResults() {
        return bundle(Licence.BPMN.replace("publicFacts", "note"), Licence.REGISTER.replace("\"result\"", "\"note\""));
    }

    /** Returns a variant with separate data subjects for the citizen, each holder and the registrar's notes. */
    public static ServiceBundle withPersons() {
        return withPersons(Licence.BPMN);
    }

    /** Returns the variant with separate data subjects and a retention period, in days after the case ends. */
    public static ServiceBundle withPersonsKept(int days) {
        return withPersons(Licence.BPMN.replace(
                "</camunda:properties>",
                "<camunda:property name=\"retentionDays\" value=\"" + days + "\"/></camunda:properties>"));
    }

    private static ServiceBundle withPersons(String bpmn) {
        String holders = "{\"type\":\"dynamiclist\",\"path\":\"holders\",\"properties\":{\"subject\":\"each\"},"
                + "\"components\":[{\"type\":\"textfield\",\"key\":\"name\"},"
                + "{\"type\":\"textfield\",\"key\":\"id\",\"properties\":{\"check\":\"citizen-id\"}}]}";
        return bundle(
                bpmn,
                Licence.APPLY
                        .replace("\"check\":", "\"subject\":\"citizen\",\"check\":")
                        .replaceFirst("\\{\"type\":\"dynamiclist\"(?s:.)*", holders + "]}"),
                Licence.REGISTER
                        .replace("\"key\":\"reason\"", "\"key\":\"reason\",\"properties\":{\"subject\":\"notes\"}")
                        .replace(
                                "{\"type\":\"textfield\",\"key\":\"name\"}",
                                "{\"type\":\"textfield\",\"key\":\"name\"},{\"type\":\"textfield\",\"key\":\"id\"}"),
                Licence.SUPPLEMENT.replace("{\"type\":\"number\"", holders + ",{\"type\":\"number\""));
    }

    private static ServiceBundle bundle(String bpmn) {
        return bundle(bpmn, Licence.REGISTER);
    }

    private static ServiceBundle bundle(String bpmn, String register) {
        return bundle(bpmn, Licence.APPLY, register, Licence.SUPPLEMENT);
    }

    private static ServiceBundle bundle(String bpmn, String apply, String register, String supplement) {
        return new ServiceBundle(
                "licence",
                BareEngine.files(
                        "licence.bpmn", bpmn,
                        "apply.form", apply,
                        "register.form", register,
                        "supplement.form", supplement,
                        "tax.form", Licence.TAX,
                        "licence_zh_CN.properties", Licence.TEXTS),
                Map.of("promise", context -> {
                    context.deadlines(Licence.PROMISED, Licence.PROMISED);
                    context.status(Status.OPEN);
                }));
    }

    public static Map<String, FieldCheck> checks() {
        return Map.of("citizen-id", value -> Optional.empty());
    }

    public static Map<String, Object> application() {
        return Licence.application();
    }

    /** Starts an ungated in-memory engine with this service deployed. */
    public static BareEngine open() {
        return Licence.open();
    }
}
