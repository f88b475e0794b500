// Every command uses the client.
@_exported public import GD2Client
