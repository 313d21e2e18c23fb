package org.chancery.perf.gate;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.engine.fixtures.RetryingClient;
import org.chancery.perf.SyntheticCitizenIds;

/**
 * Runs a business registration case from application to licence, acting as its eight users: the founder submits, the
 * registrar grants, and six departments claim and approve.
 */
public final class RegistrationWorkload {

    private static final List<String> DEPARTMENTS = List.of("amr", "seal", "tax", "hrss", "nhsa", "hpf", "bank");

    /** The process key. */
    public static final String SERVICE = "est";

    /** The default division for companies. */
    public static final String DIVISION = "650102";

    /** The number of tasks per case: one per department, indexed from 0. */
    public static final int TASKS = DEPARTMENTS.size();

    /** The engine transactions per case: the submission, plus a claim and a completion per task. */
    static final int TRANSACTIONS = 1 + 2 * TASKS;

    /** Load may cause a leader change in a cluster. Without a cluster, no call needs a retry. */
    private static final RetryingClient RETRY = new RetryingClient(Duration.ofSeconds(60));

    private static final long FIRST_NUMBER = 10_000_000;
    private static final long SPAN = 90_000_000;
    private static final long STRIDE = 61_803_399;

    private final CaseService cases;
    private final UserTaskService tasks;

    public RegistrationWorkload(CaseService cases, UserTaskService tasks) {
        this.cases = cases;
        this.tasks = tasks;
    }

    void runCase(int client, long serial) {
        String number = submit(client, serial);
        for (int step = 0; step < TASKS; step++) {
            String task = findInInbox(client, step, number);
            claim(client, step, task);
            complete(client, step, task, serial);
        }
    }

    /**
     * @param serial makes the company's name and the idempotency key unique
     * @return the case's number
     */
    public String submit(int client, long serial) {
        return submit(client, serial, DIVISION);
    }

    /** Submits an application for a company in this division. */
    public String submit(int client, long serial, String division) {
        return RETRY.call(
                () -> cases.start(founder(client), SERVICE, application(serial, division), "bench-" + serial));
    }

    /**
     * Finds a task in the responsible clerk's inbox.
     *
     * @return the task id
     */
    public String findInInbox(int client, int step, String number) {
        return selectTask(RETRY.call(() -> tasks.inbox(clerk(client, step))), step, number);
    }

    /** Finds a task by case, which touches no other shard or case. */
    public String findInCase(int client, int step, String number) {
        return selectTask(RETRY.call(() -> tasks.inbox(clerk(client, step), number)), step, number);
    }

    private static String selectTask(List<UserTaskService.Task> inbox, int step, String number) {
        return inbox.stream()
                .filter(open -> open.caseNumber().equals(number))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(number + " has no task number " + step))
                .id();
    }

    public void claim(int client, int step, String task) {
        RETRY.run(() -> tasks.claim(clerk(client, step), task));
    }

    public void complete(int client, int step, String task, long serial) {
        RETRY.complete(tasks, clerk(client, step), task, taskInputs(serial).get(step));
    }

    /** Returns each department's form input, varied per case for realism. */
    public static List<Map<String, Object>> taskInputs(long serial) {
        String reference = Long.toString(FIRST_NUMBER + serial * STRIDE % SPAN);
        return List.of(
                Map.of("registrarDecision", "grant"),
                Map.of("sealOutcome", "approve", "sealNumber", "65010" + reference),
                Map.of(
                        "taxOutcome",
                        "approve",
                        "taxNumber",
                        "T" + reference,
                        "monthlyInvoices",
                        50,
                        "maxAmount",
                        100_000),
                Map.of("hrssOutcome", "approve", "hrssNumber", "H" + reference),
                Map.of("nhsaOutcome", "approve", "nhsaNumber", "N" + reference),
                Map.of("hpfOutcome", "approve", "hpfNumber", "F" + reference),
                Map.of("bankOutcome", "approve", "bankNumber", "YY-2026-" + reference));
    }

    /** Returns the applicant for this client. */
    public static Actor founder(int client) {
        return new Actor("p-founder-" + client, "public", Set.of(Actor.Role.APPLICANT), Set.of());
    }

    private static Actor clerk(int client, int step) {
        String department = DEPARTMENTS.get(step);
        return new Actor("p-" + department + "-" + client, department, Set.of(Actor.Role.CLERK), Set.of(department));
    }

    /** Returns the form input of an application. */
    public static Map<String, Object> application(long serial, String division) {
        String representative = SyntheticCitizenIds.of(serial); // cases about one person conflict on their access log
        return Map.ofEntries(
                Map.entry("companyName", "乌鲁木齐云杉" + serial + "软件有限公司"),
                Map.entry("companyType", "limited"),
                Map.entry("registeredCapital", "1000000.00"),
                Map.entry("capitalCurrency", "CNY"),
                Map.entry("scope", List.of("software", "retail")),
                Map.entry("division", division),
                Map.entry("address", "示范路88号"),
                Map.entry("staffExpected", 8),
                Map.entry("taxpayerClass", "small"),
                Map.entry("bankChoice", "icbc"),
                Map.entry("legalRepName", "李云杉"),
                Map.entry("legalRepId", representative),
                Map.entry("agentName", "王经办"),
                Map.entry("agentId", "650102199003074516"),
                Map.entry("agentPhone", "13800000000"),
                Map.entry(
                        "naturalShareholders",
                        List.of(Map.of(
                                "shareholderName", "李云杉", "shareholderId", representative, "shareholderShare", 60))),
                Map.entry(
                        "corporateShareholders",
                        List.of(Map.of(
                                "corporateName", "天山示范投资有限公司",
                                "corporateCode", "91650100MA7WK3TX0N",
                                "corporateShare", 40))));
    }
}
