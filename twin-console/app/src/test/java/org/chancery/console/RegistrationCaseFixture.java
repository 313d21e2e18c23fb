package org.chancery.console;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.chancery.console.account.AccountStore;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.UserTaskService.Task;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.engine.fixtures.ShardablePack;
import org.chancery.processes.ShippedPacks;

/** A business registration case, advanced through the engine API to a state where screens have most to show. */
public record RegistrationCaseFixture(String number) {

    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(60));

    public static final String COMPANY = "乌鲁木齐天山云杉生态软件与数据技术开发服务有限责任公司";

    /** The identity with which the demo's founder is verified. */
    public static final String FOUNDER_NAME = "Chen Siyuan";

    public static final String FOUNDER_NUMBER = "650102199003074516";

    /** What a registrar enters when people have confirmed at the counter. */
    public static final Map<String, Object> CONFIRMATION =
            Map.of("witnessResult", "confirmed", "signedConfirmations", "signed.pdf");

    /** The values that the six departments enter after the registrar, by user name. */
    public static final Map<String, Map<String, Object>> APPROVALS = Map.of(
            "seal", Map.of("sealOutcome", "approve", "sealNumber", "6501020031842"),
            "tax",
                    Map.of(
                            "taxOutcome",
                            "approve",
                            "taxNumber",
                            "650102202604417",
                            "monthlyInvoices",
                            25,
                            "maxAmount",
                            10000),
            "social", Map.of("hrssOutcome", "approve", "hrssNumber", "65010048213"),
            "medical", Map.of("nhsaOutcome", "approve", "nhsaNumber", "65010093027"),
            "fund", Map.of("hpfOutcome", "approve", "hpfNumber", "201000584312"),
            "bank", Map.of("bankOutcome", "approve", "bankNumber", "YY-2026-0417"));

    /** Returns the founder's application form. It names nobody else, so nobody has to confirm it. */
    public static Map<String, Object> application(String company) {
        return Map.ofEntries(
                Map.entry("companyName", company),
                Map.entry("companyType", "limited"),
                Map.entry("registeredCapital", "1000000.00"),
                Map.entry("capitalCurrency", "CNY"),
                Map.entry("scope", List.of("software", "retail")),
                Map.entry("division", "650102"),
                Map.entry("address", "示范路88号"),
                Map.entry("staffExpected", 8),
                Map.entry("taxpayerClass", "small"),
                Map.entry("bankChoice", "icbc"),
                Map.entry("legalRepName", FOUNDER_NAME),
                Map.entry("legalRepId", FOUNDER_NUMBER),
                Map.entry("agentName", FOUNDER_NAME),
                Map.entry("agentId", FOUNDER_NUMBER),
                Map.entry("agentPhone", "13800000000"),
                Map.entry(
                        "naturalShareholders",
                        List.of(Map.of(
                                "shareholderName",
                                FOUNDER_NAME,
                                "shareholderId",
                                FOUNDER_NUMBER,
                                "shareholderShare",
                                "100"))));
    }

    /** Creates a registered case that the bank has rejected and must remedy; the other five tasks are still open. */
    public static RegistrationCaseFixture createRejectedByBank(ConsoleFixture console) {
        String number = submit(console, COMPANY);
        complete(console, "registrar", number, Map.of("registrarDecision", "grant"));
        complete(
                console,
                "bank",
                number,
                Map.of("bankOutcome", "reject", "bankRejectGround", "identity", "bankNote", "法定代表人未能接通核实电话"));
        return new RegistrationCaseFixture(number);
    }

    /** Creates a case that the registrar has refused. */
    public static RegistrationCaseFixture createRefused(ConsoleFixture console) {
        String number = submit(console, "乌鲁木齐红柳软件有限公司");
        complete(
                console,
                "registrar",
                number,
                Map.of("registrarDecision", "refuse", "refusalGround", "art-20", "registrarNote", "住所证明与申请不符"));
        return new RegistrationCaseFixture(number);
    }

    /** Confirms the people whom an application names besides its verified applicant, as the second registrar. */
    public static void confirmAtCounter(ConsoleFixture console, String number) {
        complete(console, "registrar2", number, CONFIRMATION);
    }

    /** Deploys a version whose cases go to the shard of their jurisdiction. */
    public static void deployShardable(ConsoleFixture console) {
        Map<String, byte[]> files = ShardablePack.of(
                ShippedPacks.files(ShippedPacks.BUSINESS_REGISTRATION).resources());
        RETRY.run(() -> console.bean(Engine.class).models().deploy(actor(console, "analyst"), "est", files));
    }

    /** Submits the founder's application for this company. Idempotent. */
    public static String submit(ConsoleFixture console, String company) {
        return submit(console, application(company));
    }

    public static String submit(ConsoleFixture console, Map<String, Object> application) {
        String company = (String) application.get("companyName");
        Engine engine = console.bean(Engine.class);
        Actor founder = actor(console, "founder");
        return RETRY.call(() -> engine.cases().start(founder, "est", application, company));
    }

    public static void complete(ConsoleFixture console, String person, String number, Map<String, Object> values) {
        Engine engine = console.bean(Engine.class);
        Actor clerk = actor(console, person);
        Task task = engine.tasks().inbox(clerk).stream()
                .filter(open -> open.caseNumber().equals(number))
                .findFirst()
                .orElseThrow();
        RETRY.run(() -> engine.tasks().claim(clerk, task.id()));
        RETRY.complete(engine.tasks(), clerk, task.id(), values);
    }

    public static Actor actor(ConsoleFixture console, String person) {
        return console.bean(AccountStore.class)
                .findByUsername(person)
                .orElseThrow()
                .actor();
    }
}
