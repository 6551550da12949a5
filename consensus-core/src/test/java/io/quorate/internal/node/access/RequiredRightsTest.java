package io.quorate.internal.node.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.internal.node.access.AccessControl.RequiredRights;
import io.quorate.security.Right;
import io.quorate.wire.ClientRequest;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.junit.jupiter.api.Test;

/** The rule that gives each request its right. */
class RequiredRightsTest {
    @Test
    void aKindOrLevelThatNobodyHasThoughtOfNeedsAdmin() {
        assertEquals(Right.ADMIN, RequiredRights.of(1000, 0, 1));
        assertEquals(Right.ADMIN, RequiredRights.of(ClientRequest.STATUS, 1000, 0));
    }

    @Test
    void aBackupNeedsAdminAsItHoldsAllState() {
        assertEquals(Right.ADMIN, RequiredRights.of(ClientRequest.BACKUP, 1, 0));
    }

    @Test
    void eachKindThatNeedsAdminHasWordsForTheLog() throws IllegalAccessException {
        for (final Field field : ClientRequest.class.getDeclaredFields()) {
            if (Modifier.isPublic(field.getModifiers())) {
                final int kind = field.getInt(null);
                assertFalse(RequiredRights.of(kind, 0, 1) == Right.ADMIN
                        && RequiredRights.describe(kind, 1).contains("of kind"),
                        "give " + field.getName() + " its right and its words in RequiredRights");
            }
        }
    }
}
