package dev.quorate.feature.admin.access;

import dev.quorate.adapter.etcd.KeyRange;
import dev.quorate.session.view.PermissionText;

/** What a user wants to do. */
record AccessQuery(String user, Right right, KeyRange keys) {

    /** The access in words, such as {@code write foo}. */
    String deed() {
        return right.verb() + " " + PermissionText.cell(keys);
    }
}
