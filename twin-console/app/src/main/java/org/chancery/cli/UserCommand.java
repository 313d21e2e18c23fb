package org.chancery.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.chancery.engine.api.Actor.Role;
import org.chancery.engine.api.account.UserAccount.TokenScope;
import org.chancery.terminal.CliTerminal;
import org.chancery.terminal.NodeApiClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The command-line equivalent of the 'Users' page. */
@Command(
        name = "user",
        description = {
            "Manage the user accounts of a running node.",
            "Every change except disabling and revoking needs a second administrator's approval."
        })
final class UserCommand {

    private static final String USERS = "/api/users";
    private static final String USER_HELP = "A user name or e-mail address.";

    @Mixin
    private final NodeApiClient client;

    private final CliTerminal terminal;

    /** The options that describe an account's access. */
    static final class AccessOptions {

        @Option(
                names = "--department",
                paramLabel = "CODE",
                required = true,
                description = "The department's code in the models, such as `amr`.")
        private String department;

        @Option(
                names = "--role",
                paramLabel = "ROLE",
                split = ",",
                description = "One or more of: ${COMPLETION-CANDIDATES}.")
        private List<Role> roles = new ArrayList<>();

        @Option(
                names = "--group",
                paramLabel = "GROUP",
                split = ",",
                description = "Task groups. Default for clerks and supervisors: the department's code.")
        private List<String> groups = new ArrayList<>();

        @Option(names = "--worker", description = "An external task worker, which has tokens and no role.")
        private boolean worker;

        @Option(
                names = "--identifier",
                paramLabel = "NUMBER",
                description =
                        "The employee's own identity numbers, separated by commas. They keep the employee out of their own cases.")
        private String identifier = "";

        Map<String, Object> toJson() {
            List<String> allGroups = new ArrayList<>(groups);
            if (worker) {
                allGroups.add(department + "-worker");
            }
            return Map.of(
                    "department", department, "roles", roles, "groups", allGroups, "employeeIdentifier", identifier);
        }
    }

    UserCommand(CliTerminal terminal) {
        this.terminal = terminal;
        this.client = new NodeApiClient(terminal);
    }

    @Command(
            name = "add",
            description = "Create an account. Its invitation is mailed, or each administrator gets half.")
    void add(
            @Parameters(index = "0", paramLabel = "USER", description = USER_HELP) String user,
            @Option(names = "--name", paramLabel = "TEXT", required = true, description = "The full name.") String name,
            @Mixin AccessOptions access)
            throws InterruptedException {
        printResult(client.post(USERS, Map.of("username", user, "name", name, "access", access.toJson())));
    }

    @Command(name = "import", description = "Create the accounts in a CSV file, with one approval for all.")
    void importFile(
            @Parameters(
                            index = "0",
                            paramLabel = "FILE",
                            description = "Its columns are username, name, department, roles, groups and identifier.")
                    Path file)
            throws IOException, InterruptedException {
        JsonNode created = client.post(USERS + "/imports", Files.readAllBytes(file));
        created.forEach(this::printInvitation);
        terminal.print("user.imported", created.size());
        printPending(created.path(0).path("user"));
    }

    @Command(name = "list", description = "List staff, workers and pending changes.")
    void list() throws InterruptedException {
        client.get(USERS).forEach(this::printUser);
    }

    @Command(name = "assign", description = "Replace an account's department, roles, groups and identity number.")
    void assign(
            @Parameters(index = "0", paramLabel = "USER", description = USER_HELP) String user,
            @Mixin AccessOptions access)
            throws InterruptedException {
        printResult(post(user, "access", access.toJson()));
    }

    @Command(name = "disable", description = "Disable an account, end its sessions and revoke its tokens.")
    void disable(@Parameters(index = "0", paramLabel = "USER", description = USER_HELP) String user)
            throws InterruptedException {
        printResult(post(user, "disable", Map.of()));
    }

    @Command(name = "enable", description = "Enable a disabled account.")
    void enable(@Parameters(index = "0", paramLabel = "USER", description = USER_HELP) String user)
            throws InterruptedException {
        printResult(post(user, "enable", Map.of()));
    }

    @Command(name = "reset", description = "Remove all of an account's credentials and invite its user again.")
    void reset(
            @Parameters(index = "0", paramLabel = "USER", description = USER_HELP) String user,
            @Option(
                            names = "--print-link",
                            description = "Give each administrator half of the invitation instead of mailing it.")
                    boolean print)
            throws InterruptedException {
        printResult(post(user, "reset?mail=" + !print, Map.of()));
    }

    @Command(name = "erase", description = "Erase an account, but not its cases. This cannot be undone.")
    void erase(@Parameters(index = "0", paramLabel = "USER", description = USER_HELP) String user)
            throws InterruptedException {
        printResult(post(user, "erase", Map.of()));
    }

    @Command(name = "approve", description = "Approve another administrator's change.")
    void approve(
            @Parameters(index = "0", paramLabel = "USER", description = USER_HELP) String user,
            @Parameters(index = "1", paramLabel = "CHANGE", description = "The id that `user list` shows.") String id,
            @Option(
                            names = "--accounts",
                            paramLabel = "COUNT",
                            defaultValue = "1",
                            description = "How many accounts the change covers, if it is an import.")
                    int accounts)
            throws InterruptedException {
        printResult(post(user, "changes/" + NodeApiClient.encode(id) + "/approve?accounts=" + accounts, Map.of()));
    }

    @Command(name = "reject", description = "Reject a pending change.")
    void reject(
            @Parameters(index = "0", paramLabel = "USER", description = USER_HELP) String user,
            @Parameters(index = "1", paramLabel = "CHANGE", description = "The id that `user list` shows.") String id)
            throws InterruptedException {
        printResult(post(user, "changes/" + NodeApiClient.encode(id) + "/reject", Map.of()));
    }

    @Command(
            name = "add-token",
            description = "Print the first half of a new token for a worker. Its approver gets the second.")
    void addToken(
            @Parameters(index = "0", paramLabel = "USER", description = USER_HELP) String user,
            @Parameters(index = "1", paramLabel = "NAME", description = "The token's name.") String name,
            @Option(
                            names = "--scope",
                            paramLabel = "SCOPE",
                            split = ",",
                            defaultValue = "WORKER",
                            description = "`WORKER` (default), `READ`, `WRITE`, or `WITNESS` for a checking witness.")
                    List<TokenScope> scopes,
            @Option(
                            names = "--days",
                            paramLabel = "DAYS",
                            defaultValue = "90",
                            description = "Days until it expires, at most 366. Default: 90.")
                    int days)
            throws InterruptedException {
        JsonNode created = post(user, "tokens", Map.of("name", name, "scopes", scopes, "days", days));
        terminal.out().println(created.path("token").asString());
        terminal.err()
                .println(terminal.message(
                        "user.token-pending", user, created.path("change").asString()));
    }

    @Command(name = "revoke-token", description = "Revoke a token.")
    void revokeToken(
            @Parameters(index = "0", paramLabel = "USER", description = USER_HELP) String user,
            @Parameters(index = "1", paramLabel = "NAME", description = "The token's name.") String name)
            throws InterruptedException {
        printResult(post(user, "tokens/revoke", Map.of("name", name)));
    }

    private JsonNode post(String user, String action, Map<String, Object> body) throws InterruptedException {
        return client.post(USERS + "/" + NodeApiClient.encode(user) + "/" + action, body);
    }

    private void printResult(JsonNode result) {
        if (!result.hasNonNull("user")) {
            terminal.print("user.erased");
            return;
        }
        printUser(result.path("user"));
        printInvitation(result);
        result.path("invitations").forEach(this::printInvitation);
    }

    private void printInvitation(JsonNode result) {
        String username = result.path("user").path("username").asString();
        if (result.path("mailed").asBoolean(false)) {
            terminal.print("users.mailed", username);
        } else if (result.path("mailFailed").asBoolean(false)) {
            terminal.print("users.mail-failed", username);
        } else if (!result.path("code").asString("").isEmpty()) {
            terminal.print(result.at("/user/access/roles").isEmpty() ? "users.token-half" : "users.code", username);
            terminal.out().println("  " + result.path("code").asString());
        } else if (!result.path("link").asString("").isEmpty()) {
            terminal.print("users.link", username);
            terminal.out().println("  " + result.path("link").asString());
        }
    }

    private void printUser(JsonNode user) {
        String username = user.path("username").asString();
        terminal.out()
                .printf(
                        "%-24s %-9s %s%s%n",
                        username,
                        terminal.message("users.status." + user.path("status").asString()),
                        describe(user.path("access")),
                        field(user, "tokens"));
        printPending(user);
    }

    private void printPending(JsonNode user) {
        if (user.hasNonNull("pendingChange")) {
            JsonNode change = user.path("pendingChange");
            terminal.print(
                    "user.pending",
                    change.path("type").asString(),
                    describe(change.path("access")) + field(change, "tokenScopes"),
                    user.path("username").asString(),
                    change.path("id").asString());
        }
    }

    private static String describe(JsonNode access) {
        return Stream.of("department", "roles", "groups", "employeeIdentifier", "providerSubject")
                .map(name -> field(access, name))
                .collect(Collectors.joining())
                .strip();
    }

    /** Returns {@code " name=value"}, or nothing for an empty value. */
    private static String field(JsonNode parent, String name) {
        JsonNode node = parent.path(name);
        String value = node.isArray()
                ? node.valueStream().map(JsonNode::asString).collect(Collectors.joining(","))
                : node.asString();
        return value.isEmpty() ? "" : " " + name + "=" + value;
    }
}
