package org.chancery.engine.account;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.UserAccount;
import org.chancery.engine.api.account.UserAccount.Access;
import org.chancery.engine.api.account.UserAccount.ApiToken;
import org.chancery.engine.api.value.TypedText;

/** Validates the input of account commands. Each method throws {@link EngineException.InvalidInput}. */
final class AccountValidator {

    private static final String CODE = "[a-z][a-z0-9-]{0,63}";
    private static final int MAX_EMPLOYEE_IDENTIFIERS_LENGTH = 200;
    private static final String IDENTIFIER = "[A-Za-z0-9][A-Za-z0-9:./-]{3,63}";
    private static final int MAX_GROUPS = 20;
    private static final int MAX_TOKENS = 20;

    private AccountValidator() {}

    static void validate(UserAccount account) {
        // Another person's pseudonym as a user name would keep that person from getting an account.
        require(
                account.username().matches(AccountService.USERNAME_PATTERN)
                        && (account.hasNoUsername() || !account.username().matches("p-[0-9a-f-]{36}(-[0-9a-f]{16})?")),
                "username",
                "user.invalid-username");
        require(
                account.profile().names().values().stream().allMatch(name -> isLine(name, 80)),
                "name",
                "user.invalid-name");
        String postalAddress = account.profile().contacts().postalAddress();
        require(postalAddress.isEmpty() || isLine(postalAddress, 200), "postalAddress", "user.invalid-postal-address");
        validate(account.access());
    }

    /** @param address in its {@linkplain UserAccount#normalize stored form} */
    static void validate(UserAccount.ContactType type, String address) {
        require(
                type == UserAccount.ContactType.EMAIL
                        ? address.matches(AccountService.USERNAME_PATTERN) && address.contains("@")
                        : TypedText.toMobileNumber(address).isPresent(),
                "username",
                "user.invalid-username");
    }

    static void validate(Access access) {
        require(access.organisation().matches(CODE), "department", "user.invalid-department");
        require(
                access.groups().size() <= MAX_GROUPS
                        && access.groups().stream()
                                .allMatch(group ->
                                        group.matches(CODE) && (group + "-").startsWith(access.organisation() + "-")),
                "groups",
                "user.invalid-groups");
        require(
                !access.isWorker() || access.groups().equals(Set.of(access.organisation() + "-worker")),
                "roles",
                "user.no-role");
        require(
                access.employeeIdentifier().length() <= MAX_EMPLOYEE_IDENTIFIERS_LENGTH
                        && access.listEmployeeIdentifiers().stream().allMatch(number -> number.matches(IDENTIFIER)),
                "identifier",
                "user.invalid-identifier");
    }

    static void validate(ApiToken token, List<ApiToken> existing, Instant now) {
        require(
                isLine(token.name(), 60)
                        && existing.stream().noneMatch(other -> other.name().equals(token.name())),
                "name",
                "token.invalid-name");
        require(existing.size() < MAX_TOKENS, "name", "token.too-many");
        require(!token.scopes().isEmpty(), "scopes", "token.no-scope");
        // The extra hour allows for a difference between the clocks of two nodes.
        Instant latest = now.plus(Duration.ofDays(AccountService.MAX_TOKEN_DAYS).plusHours(1));
        require(token.expiresAt().isAfter(now) && token.expiresAt().isBefore(latest), "days", "token.invalid-days");
    }

    static void validateIdentity(String name, String identifier) {
        require(isLine(name, 80), "name", "user.invalid-name");
        require(identifier.matches(IDENTIFIER), "identifier", "user.invalid-identifier");
    }

    /** Adds to an error which of several users it is about, counted from 1. */
    static EngineException.InvalidInput ofUser(int position, EngineException.InvalidInput invalid) {
        return new EngineException.InvalidInput(Stream.concat(
                        Stream.of(new EngineException.InvalidInput.Problem(
                                "file", "user.in-file", Map.of("position", position))),
                        invalid.problems().stream())
                .toList());
    }

    static void require(boolean condition, String field, String code) {
        if (!condition) {
            throw new EngineException.InvalidInput(field, code, Map.of());
        }
    }

    private static boolean isLine(String text, int maxLength) {
        return !text.isBlank() && text.length() <= maxLength && text.chars().noneMatch(Character::isISOControl);
    }
}
