package org.chancery.console.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.chancery.engine.Actor.Role;
import org.junit.jupiter.api.Test;

class NavigationMenuTest {

    @Test
    void everyItemLeadsToAViewThatAdmitsItsRoles() {
        Map<String, Class<?>> views = new HashMap<>();
        new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests()).importPackages("org.chancery.console").stream()
                        .filter(type -> type.isAnnotatedWith(Route.class))
                        .map(JavaClass::reflect)
                        .forEach(view -> views.put(
                                view.getAnnotation(Route.class).value().replaceAll("/:\\w+\\?.*", ""), view));
        for (NavigationItem item : NavigationMenu.ITEMS) {
            assertThat(views).containsKey(item.path());
            RolesAllowed admitted = views.get(item.path()).getAnnotation(RolesAllowed.class);
            if (admitted != null) {
                assertThat(item.roles().stream().map(Role::name))
                        .as(item.path())
                        .isSubsetOf(admitted.value());
            }
        }
    }

    @Test
    void everyItemHasAnIconThatIsDrawn() throws IOException {
        String icons = Files.readString(Path.of("src/main/resources/META-INF/resources/console/icons.css"));
        assertThat(NavigationMenu.ITEMS)
                .filteredOn(item -> !icons.contains("[data-icon='" + item.icon() + "']"))
                .isEmpty();
    }

    @Test
    void everyRoleBeginsOnAPageOfItsOwnNavigation() {
        for (Role role : Role.values()) {
            assertThat(paths(Set.of(role))).as(role.name()).contains(NavigationMenu.homePath(Set.of(role)));
        }
    }

    @Test
    void pageIsListedOnceWhateverTheRoles() {
        assertThat(paths(Set.of(Role.values()))).doesNotHaveDuplicates();
        assertThat(paths(Set.of(Role.PROCESS_OPERATOR))).contains("cases").doesNotContain("inbox", "shards");
        assertThat(paths(Set.of(Role.ANALYST))).doesNotContain("cases");
    }

    private static List<String> paths(Set<Role> roles) {
        return NavigationMenu.itemsFor(roles, List.of()).stream()
                .map(NavigationItem::path)
                .toList();
    }
}
