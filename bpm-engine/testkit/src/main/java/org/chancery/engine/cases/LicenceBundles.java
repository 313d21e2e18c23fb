package org.chancery.engine.cases;

import java.util.Map;
import java.util.Optional;
import org.chancery.engine.api.bundle.FieldValidator;
import org.chancery.engine.api.bundle.ServiceBundle;
import org.chancery.engine.api.cases.CaseService.Status;
import org.chancery.engine.fixtures.TestFiles;

/** Provides the licence test service to other packages. */
public final class LicenceBundles {

    private static final ServiceBundle PLAIN = bundle(LicenceModels.BPMN);
    private static final ServiceBundle WITH_PERSONS = withPersons(LicenceModels.BPMN);
    private static final ServiceBundle WITHOUT_HANDLER = bundle(
            LicenceModels.BPMN.replace(
                    "<serviceTask id=\"promise\" name=\"Promise\" camunda:delegateExpression=\"${promise}\"/>",
                    "<intermediateThrowEvent id=\"promise\"/>"),
            LicenceModels.REGISTER.replace(
                    "{\"type\":\"number\"",
                    "{\"type\":\"group\",\"properties\":{\"include\":\"tax\"}},{\"type\":\"number\""));
    private static final Map<String, FieldValidator> CHECKS = Map.of("citizen-id", value -> Optional.empty());

    private LicenceBundles() {}

    public static ServiceBundle bundle() {
        return PLAIN;
    }

    /** Returns a variant that calls no handler, so that it can be withdrawn. The registrar's form includes another. */
    public static ServiceBundle withoutHandler() {
        return WITHOUT_HANDLER;
    }

    /** Returns a variant whose model declares no public facts. */
    public static ServiceBundle withoutPublicFacts() {
        return bundle(LicenceModels.BPMN.replace("publicFacts", "custom:note"));
    }

    /** Returns a variant without public facts that also hides the registrar's decision from other departments. */
    public static ServiceBundle withoutPublicFactsOrResults() {
        return bundle(
                LicenceModels.BPMN.replace("publicFacts", "custom:note"),
                LicenceModels.REGISTER.replace("\"result\"", "\"note\""));
    }

    /** Returns a variant with separate data subjects for the citizen, each holder and the registrar's notes. */
    public static ServiceBundle withPersons() {
        return WITH_PERSONS;
    }

    /** Returns the variant with separate data subjects and a retention period, in days after the case ends. */
    public static ServiceBundle withPersonsRetainedFor(int days) {
        return withPersons(LicenceModels.BPMN.replace(
                "</camunda:properties>",
                "<camunda:property name=\"retentionDays\" value=\"" + days + "\"/></camunda:properties>"));
    }

    private static ServiceBundle withPersons(String bpmn) {
        String holders = "{\"type\":\"dynamiclist\",\"path\":\"holders\",\"properties\":{\"subject\":\"each\"},"
                + "\"components\":[{\"type\":\"textfield\",\"key\":\"name\"},"
                + "{\"type\":\"textfield\",\"key\":\"id\",\"properties\":{\"check\":\"citizen-id\"}}]}";
        return bundle(
                bpmn,
                LicenceModels.APPLY
                        .replace("\"check\":", "\"subject\":\"citizen\",\"check\":")
                        .replaceFirst("\\{\"type\":\"dynamiclist\"(?s:.)*", holders + "]}"),
                LicenceModels.REGISTER
                        .replace("\"key\":\"reason\"", "\"key\":\"reason\",\"properties\":{\"subject\":\"notes\"}")
                        .replace(
                                "{\"type\":\"textfield\",\"key\":\"name\"}",
                                "{\"type\":\"textfield\",\"key\":\"name\"},{\"type\":\"textfield\",\"key\":\"id\"}"),
                LicenceModels.SUPPLEMENT.replace("{\"type\":\"number\"", holders + ",{\"type\":\"number\""));
    }

    private static ServiceBundle bundle(String bpmn) {
        return bundle(bpmn, LicenceModels.REGISTER);
    }

    private static ServiceBundle bundle(String bpmn, String register) {
        return bundle(bpmn, LicenceModels.APPLY, register, LicenceModels.SUPPLEMENT);
    }

    private static ServiceBundle bundle(String bpmn, String apply, String register, String supplement) {
        return new ServiceBundle(
                "licence",
                TestFiles.files(
                        "licence.bpmn", bpmn,
                        "apply.form", apply,
                        "register.form", register,
                        "supplement.form", supplement,
                        "tax.form", LicenceModels.TAX,
                        "licence_zh_CN.properties", LicenceModels.TEXTS),
                Map.of("promise", context -> {
                    context.setDeadlines(LicenceModels.PROMISED, LicenceModels.PROMISED);
                    context.setStatus(Status.OPEN);
                }));
    }

    public static Map<String, FieldValidator> checks() {
        return CHECKS;
    }

    public static Map<String, Object> application() {
        return LicenceModels.application();
    }
}
