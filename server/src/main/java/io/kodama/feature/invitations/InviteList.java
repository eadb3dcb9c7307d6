package io.kodama.feature.invitations;

import java.util.List;

/** A list of invitations in a response. */
public record InviteList(List<InviteView> invites) {}
