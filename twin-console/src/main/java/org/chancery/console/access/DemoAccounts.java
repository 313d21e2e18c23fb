package org.chancery.console.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.chancery.engine.Actor.Role;
import org.springframework.security.crypto.password.PasswordEncoder;

/** The demo users: one founder, a clerk in each department, and the supervisory roles. */
public final class DemoAccounts {

    /** Publicly known, so it is accepted only under the demo profile, which listens only on loopback. */
    public static final String PASSWORD = "chancery-demo";

    /** A demo user, as listed on the login page and in the start-up output. */
    public record Demo(String username, String zh, String en, String organisation, Role role, Set<String> groups) {}

    public static final List<Demo> ALL = List.of(
            new Demo("founder", "陈思远", "Chen Siyuan", "public", Role.APPLICANT, Set.of()),
            clerk("registrar", "王敏", "Wang Min", "amr"),
            clerk("registrar2", "李明", "Li Ming", "amr"),
            new Demo("supervisor", "张华", "Zhang Hua", "amr", Role.SUPERVISOR, Set.of("amr")),
            clerk("seal", "赵强", "Zhao Qiang", "seal"),
            clerk("tax", "刘洋", "Liu Yang", "tax"),
            clerk("social", "孙丽", "Sun Li", "hrss"),
            clerk("medical", "周杰", "Zhou Jie", "nhsa"),
            clerk("fund", "吴霞", "Wu Xia", "hpf"),
            clerk("bank", "郑涛", "Zheng Tao", "bank"),
            new Demo("hotline", "许诺", "Xu Nuo", "hotline", Role.CLERK, Set.of("hotline", "hotline-review")),
            new Demo("hotline2", "韩雪", "Han Xue", "hotline", Role.CLERK, Set.of("hotline", "hotline-review")),
            new Demo("analyst", "林青", "Lin Qing", "office", Role.ANALYST, Set.of()),
            new Demo("analyst2", "方圆", "Fang Yuan", "office", Role.ANALYST, Set.of()),
            new Demo("operator", "马骏", "Ma Jun", "office", Role.PROCESS_OPERATOR, Set.of()),
            new Demo("city", "宋岩", "Song Yan", "city", Role.CITY_OPERATOR, Set.of("city")),
            new Demo("city2", "叶澜", "Ye Lan", "city", Role.CITY_OPERATOR, Set.of("city")),
            clerk("environment", "曹清", "Cao Qing", "ecology"),
            clerk("inspector", "邓峰", "Deng Feng", "facilities"),
            new Demo("auditor", "何静", "He Jing", "audit", Role.AUDITOR, Set.of()),
            new Demo("officer", "沈宁", "Shen Ning", "office", Role.DATA_OFFICER, Set.of()),
            new Demo("officer2", "罗岚", "Luo Lan", "office", Role.DATA_OFFICER, Set.of()),
            new Demo("admin", "高远", "Gao Yuan", "office", Role.ADMINISTRATOR, Set.of()),
            new Demo("admin2", "唐悦", "Tang Yue", "office", Role.ADMINISTRATOR, Set.of()));

    private static final Set<Role> ALSO_CLERKS = Set.of(Role.SUPERVISOR, Role.CITY_OPERATOR);

    private DemoAccounts() {}

    private static Demo clerk(String username, String zh, String en, String department) {
        return new Demo(username, zh, en, department, Role.CLERK, Set.of(department));
    }

    /** Creates the missing accounts. Existing ones retain their pseudonym, and therefore their cases. */
    public static void ensure(Accounts accounts, PasswordEncoder encoder) {
        List<Account> fresh = new ArrayList<>();
        for (Demo demo : ALL) {
            if (accounts.byName(demo.username()).isEmpty()) {
                // Share one hash: separate salts would take seconds and cannot protect a public password.
                String hash = fresh.isEmpty()
                        ? encoder.encode(PASSWORD)
                        : fresh.getFirst().passwordHash();
                fresh.add(new Account(
                        demo.username(),
                        hash,
                        "p-" + UUID.randomUUID(),
                        Map.of("zh", demo.zh(), "en", demo.en()),
                        demo.organisation(),
                        ALSO_CLERKS.contains(demo.role()) ? Set.of(demo.role(), Role.CLERK) : Set.of(demo.role()),
                        demo.groups(),
                        true));
            }
        }
        if (!fresh.isEmpty()) {
            accounts.put(fresh);
        }
    }
}
